import { call, type Schemas } from "../lib/api";

export type Preset = Schemas["Presets"]["presets"][number];

export const readPresets = (): Promise<Schemas["Presets"]> => call("get", "/v1/presets");

/** Returns the preset of a state, or else that of its country. */
export const presetOf = (presets: Preset[], code: string): Preset | undefined =>
  presets.find(({ place }) => place === code) ?? presets.find(({ place }) => place === code.slice(0, 2));
