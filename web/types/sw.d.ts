// The constants that `bivalent site` writes before the service worker. Each list maps a file's path
// within the site to its SHA-256 digest.

/** A digest of the lists. */
declare const VERSION: string;
/** The id of the build. */
declare const BUILD: string;
/** The files that the worker stores when it is installed: the scripts and styles that pages share, and the fallback page. */
declare const FILES: Record<string, string>;
/** The rest of the site: the pages, and their modules, texts and static images. sw-download.js decides when to store them. */
declare const EXTRAS: Record<string, string>;
/** The files that it stores only on first use. */
declare const ON_DEMAND: Record<string, string>;
/** The files of each translation, by its language's tag. They join EXTRAS after a visit to a page in that language. */
declare const TRANSLATIONS: Record<string, Record<string, string>>;
/** The size of each file of EXTRAS and TRANSLATIONS, in bytes after gzip. */
declare const SIZES: Record<string, number>;

// Its global scope, of which the library has only the class.
declare const registration: ServiceWorkerRegistration;
declare const clients: Clients;
declare function skipWaiting(): Promise<void>;
declare function addEventListener(type: "install" | "activate", heard: (event: ExtendableEvent) => void): void;
declare function addEventListener(type: "message", heard: (event: ExtendableMessageEvent) => void): void;
declare function addEventListener(type: "fetch", heard: (event: FetchEvent) => void): void;
