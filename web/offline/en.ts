// The page's texts about its offline copy in this browser, in English.

export const offlineEn = {
  newer: "A new version of Flotilla is available.",
  kept: "Only this tab will reload. Members keep their disks.",
  take: "Load it",
  later: "Later",
};
