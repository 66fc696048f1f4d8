// Takes the words that only highlight out of the tab order, because the chapter has so many of them. The mdBook and the
// site's page run this script.

for (const word of document.querySelectorAll("[data-figure][data-highlight]:not([data-set])")) word.setAttribute("tabindex", "-1");
