import "./account.css";
import type { Session } from "./page";

export { connect } from "./page";
export function open(_session: Session): void {}
export function notify(_session: Session): void {}
export function showWaysBack(): void {}
