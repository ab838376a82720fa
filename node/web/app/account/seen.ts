// Which of a person's devices this browser has already shown. Only the server's times are compared.

import { type Me, page, type Session } from "./page";

const key = ({ company, subject }: Session): string => `devices-seen.${company}/${subject}`;

export function markSeen(session: Session, { devices }: Me): void {
  page.write(key(session), Math.max(0, ...devices.map((one) => Date.parse(one.signed_in_at))));
}

/** Before its first look, a browser counts the devices that signed in after itself. */
export function newDevices(session: Session, { devices }: Me): Me["devices"] {
  const own = devices.find((one) => one.current);
  const seen = page.read<number>(key(session)) ?? (own ? Date.parse(own.signed_in_at) : 0);
  return devices.filter((one) => !one.current && Date.parse(one.signed_in_at) > seen);
}
