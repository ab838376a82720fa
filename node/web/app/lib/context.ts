import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Schemas } from "./api";

/** Who is signed in, and where. The rights only hide what the node would refuse. */
export interface App {
  company: Schemas["Company"];
  /** The id that the signed-in person has in the roster. */
  me: string;
  /** Set for the manager of one team. */
  team?: string;
  may: { correct: boolean; administer: boolean; pay: boolean; govern: boolean; wages: boolean; costs: boolean };
}

export const AppContext = createContext<App | undefined>(undefined);

export function useApp(): App {
  const app = useContext(AppContext);
  if (!app) throw new Error("useApp is called outside the application");
  return app;
}

export type Deed = "approve" | "decline" | "cancel" | "sign_off" | "correct" | "plan";

/** A row of a response, which says what the signed-in person may do with it. */
export interface Offering {
  may?: string[];
}

export const allowed = (row: Offering, deed: Deed): boolean => row.may?.includes(deed) ?? false;
