/// <reference lib="dom" />

// The scripts of a run's page keep the zoom and the filters in the fragment of its address, so that a link or a reload shows the same.

/** Null: the address has no zoom. */
export function zoomInAddress(): Readonly<{ fromMs: number; toMs: number }> | null {
  const [fromMs = Number.NaN, toMs = Number.NaN] = (addressValues().get('ms') ?? '').split('-').map(Number);
  return fromMs < toMs ? { fromMs, toMs } : null;
}

/** Gives a control the value that the address has for it, and keeps each later value there. */
export function bindToAddress(control: HTMLInputElement | HTMLSelectElement): void {
  const [usual, kept] = [control.value, addressValues().get(control.id)];
  if (kept !== null) control.value = kept;
  // A list may lack the value.
  if (control.value !== kept) control.value = usual;
  control.addEventListener('input', () => putInAddress(control.id, control.value === usual ? '' : control.value));
}

/** An empty value is left out. */
export function putInAddress(name: string, value: string): void {
  const values = addressValues();
  values.set(name, value);
  replaceFragment(`#${String(new URLSearchParams([...values].filter(([, one]) => one !== '')))}`);
}

/** Follows a link that is pasted into the open page. A jump to a heading keeps the values. */
export function followAddress(): void {
  window.addEventListener('hashchange', ({ oldURL }) => {
    const { hash } = new URL(oldURL);
    if (location.hash.includes('=')) location.reload();
    else if (hash.includes('=')) replaceFragment(hash);
  });
}

function addressValues(): URLSearchParams {
  return new URLSearchParams(location.hash.slice(1));
}

function replaceFragment(fragment: string): void {
  try {
    history.replaceState(null, '', fragment);
  } catch {
    // Safari limits the rate of these calls, and a sandboxed frame forbids them. The page works without them.
  }
}
