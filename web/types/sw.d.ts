// The constants that `bivalent site` writes before the service worker. Each list maps a file's path
// within the site to its SHA-256 digest.

/** A digest of the lists. */
declare const VERSION: string;
/** The id of the build. */
declare const BUILD: string;
/** The files that the worker stores when it is installed: the pages, scripts, styles and texts. */
declare const FILES: Record<string, string>;
/** The files that it stores afterwards: the modules of the pages, and the static images. */
declare const EXTRAS: Record<string, string>;
/** The files that it stores on first use. */
declare const ON_DEMAND: Record<string, string>;
/** The files of each translation, by its language's tag. It stores them after a visit to a page in that language. */
declare const TRANSLATIONS: Record<string, Record<string, string>>;

// Its global scope, of which the library has only the class.
declare const registration: ServiceWorkerRegistration;
declare const clients: Clients;
declare function skipWaiting(): Promise<void>;
declare function addEventListener(type: "install" | "activate", heard: (event: ExtendableEvent) => void): void;
declare function addEventListener(type: "message", heard: (event: ExtendableMessageEvent) => void): void;
declare function addEventListener(type: "fetch", heard: (event: FetchEvent) => void): void;
