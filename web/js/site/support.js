// The browsers in which figures run.

import { tr } from "../i18n.js";

/** The oldest supported browsers. docs/deploying.md lists the features that set these versions. */
export const supportedBrowsers = () => tr("Safari 17, Chrome 120, Firefox 126 or a later version");

/** Returns true if the browser has popovers and the media feature `scripting`, the newest features that figures cannot run without. */
export const isSupportedBrowser = () => "showPopover" in HTMLElement.prototype && matchMedia("(scripting), (scripting: none)").matches;
