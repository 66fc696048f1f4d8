/** The address of the folder `assets/BUILD/`, relative to the bundled script. The bundler defines it. */
declare const ASSETS_PATH: string;

/** A style sheet that is imported as text. */
declare module "*.css" {
  const text: string;
  export default text;
}
