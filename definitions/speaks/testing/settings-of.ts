import { ServerSettings, type ServiceTexts } from '../server-settings.ts';

type Service = string | Partial<ServiceTexts>;

/** A text stands for a service with that command. */
export function settingsOf(servers: readonly Service[], others: readonly Service[] = []): ServerSettings {
  return new ServerSettings(servers.map(textsOf), others.map(textsOf));
}

function textsOf(service: Service): ServiceTexts {
  const own = typeof service === 'string' ? { words: service.split(' ') } : service;
  return { image: '', words: [], variables: {}, files: {}, tmpfs: [], ...own };
}
