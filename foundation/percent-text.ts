/** Only nothing is 0 %, and only all is 100 %. */
export function percentText({ reached, total }: Readonly<{ reached: number; total: number }>): string {
  return `${reached === 0 ? 0 : Math.max(1, Math.floor((100 * reached) / total))} %`;
}
