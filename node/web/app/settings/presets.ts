import { call, type Schemas } from "../lib/api";

export const readPresets = (): Promise<Schemas["Presets"]> => call("get", "/v1/presets", { all: true });
