// The screens that few visits open. They are one file, which demand.tsx loads.

export { History } from "../history/history";
export { PayRuns } from "../payrun/payrun";
export { Settings } from "../settings/settings";
export { Setup } from "../setup/setup";
