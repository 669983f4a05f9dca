import { useEffect } from "preact/hooks";
import { useCall } from "../api.js";

/** A longer list is only read again on request, because the server looks at every name for each page. */
const REFRESHED_MAX = 10_000;

/**
 * Reads a page of children, and keeps it up to date while it is `live`.
 * @param {Calls["children"][0]} request
 * @param {number} changes counts the user's own changes
 */
export function useChildPage(request, changes) {
  const result = useCall("children", request, 0);
  // Each refused call would appear among the refusals of the access rules.
  const refused = result.error?.code === "NOAUTH";
  const live = !request.filter && !refused && (result.value?.matches ?? 0) <= REFRESHED_MAX;
  useEffect(() => {
    if (changes) result.reload();
  }, [changes]);
  useEffect(() => {
    if (!live || !(result.value || result.error)) return;
    const timer = setInterval(() => document.hidden || result.reload(), 3000);
    return () => clearInterval(timer);
  }, [live, result.value, result.error]);
  return { result, live };
}
