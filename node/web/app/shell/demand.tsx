// Loads the rare screens and dialogs apart from the first screen.

import type { ComponentProps, ComponentType, VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { texts } from "../lib/text";
import { Loaded, Page } from "../lib/ui";
import { word } from "../lib/words";

type Rare = typeof import("./rare");

const t = texts({
  failed: [
    "Page could not be loaded",
    "Seite konnte nicht geladen werden",
    "No se pudo cargar la página",
    "تعذّر تحميل الصفحة",
    "页面加载失败",
  ],
});

let rare: Rare | undefined;

/** Fetches them in the background, because the node that served the page may have failed by the time one opens. */
export async function loadRare(): Promise<void> {
  rare = await import("./rare");
}

export function onDemand<Name extends keyof Rare>(name: Name): ComponentType<ComponentProps<Rare[Name]>> {
  return (props: object): VNode => {
    const [state, setState] = useState<"loaded" | "failed">();
    useLayoutEffect(() => {
      if (rare) return;
      loadRare().then(
        () => setState("loaded"),
        () => setState("failed"),
      );
    }, []);
    const loaded = rare?.[name] as ComponentType | undefined;
    if (state !== "failed") return <Loaded from={{ data: loaded }}>{(View) => <View {...props} />}</Loaded>;
    // Only a reload helps: browsers remember a failed import, and after an upgrade the file has another name.
    return (
      <Page title={t("failed")}>
        <p>
          <button type="button" onClick={() => location.reload()}>
            {word("retry")}
          </button>
        </p>
      </Page>
    );
  };
}
