/// <reference lib="dom" />
// The assertions of Playwright's `expect` that tests use, for locators in this process. Each waits until it holds.

import { inspect } from "node:util";
import { type DomLocator, isChecked, isDisabled, normalized } from "./locator.ts";

type Text = string | RegExp;

export function expectInProcess(locator: DomLocator, message = "", isNegated = false) {
  const page = locator.page();
  /** `read` gives undefined while there is no element, which no assertion accepts. */
  const assertion = async <T>(name: string, read: () => T | undefined, holds: (value: T) => boolean) => {
    let last: T | undefined;
    await page.until(
      () => `${message} ${locator} ${isNegated ? "not " : ""}${name}; it has ${inspect(last)}`,
      () => (last = read()) !== undefined && holds(last) !== isNegated,
    );
  };
  const ofElement = <T>(name: string, read: (element: HTMLInputElement) => T, holds: (value: T) => boolean) =>
    assertion(name, () => [locator.element()].map((one) => one && read(one as HTMLInputElement))[0], holds);
  const texts =
    (fits: (text: string, wanted: Text) => boolean) =>
    (wanted: Text | Text[], { useInnerText = false } = {}) => {
      const name = `to have the text ${inspect(wanted)}`;
      const read = (element: Element) =>
        useInnerText ? page.tab.window.styles.textOf(element) : element.textContent!;
      if (!Array.isArray(wanted)) return ofElement(name, read, (text) => fits(text, wanted));
      return assertion(
        name,
        () => locator.elements().map(read),
        (all) => all.length === wanted.length && all.every((text, at) => fits(text, wanted[at]!)),
      );
    };
  const isShown = () => [locator.element()].some((one) => one && page.tab.window.styles.isVisible(one));
  return {
    get not() {
      return expectInProcess(locator, message, !isNegated);
    },
    toHaveCount: (count: number) =>
      assertion(`to have the count ${count}`, () => locator.elements().length, (is) => is === count),
    toHaveText: texts((text, wanted) =>
      wanted instanceof RegExp ? wanted.test(text) : normalized(text) === normalized(wanted)
    ),
    toContainText: texts((text, wanted) =>
      wanted instanceof RegExp ? wanted.test(text) : normalized(text).includes(normalized(wanted))
    ),
    toHaveValue: (wanted: Text) =>
      ofElement(`to have the value ${wanted}`, (one) => one.value, (is) => equals(is, wanted)),
    toHaveAttribute: (name: string, wanted: Text = /^/) =>
      ofElement(
        `to have ${name}=${wanted}`,
        (one) => one.getAttribute(name),
        (is) => is !== null && equals(is, wanted),
      ),
    toBeAttached: () => assertion("to be attached", () => locator.element() !== undefined, Boolean),
    toBeVisible: () => assertion("to be visible", isShown, Boolean),
    toBeHidden: () => assertion("to be hidden", () => !isShown(), Boolean),
    toBeChecked: () => ofElement("to be checked", isChecked, Boolean),
    toBeDisabled: () => ofElement("to be disabled", isDisabled, Boolean),
    toBeEnabled: () => ofElement("to be enabled", (one) => !isDisabled(one), Boolean),
  };
}

function equals(text: string, wanted: Text): boolean {
  return wanted instanceof RegExp ? wanted.test(text) : text === wanted;
}
