// Calls to the process that serves this page.

const PATIENCE_MS = 45_000;

/** Takes the token out of the address. A cookie would also go to every other port of this machine. */
export function keepToken() {
  const given = location.hash.match(/^#token=([\w-]+)$/);
  if (given) {
    sessionStorage.setItem('token', given[1]);
    history.replaceState(null, '', '#ring');
  }
}

/** The answer's document. A refusal throws an error that has its `status` and `code`. */
export async function ask(name, parameters = {}, body = undefined) {
  const answer = await fetch(`api/${name}?${new URLSearchParams(parameters)}`, {
    method: body ? 'POST' : 'GET',
    headers: {Authorization: `Bearer ${sessionStorage.getItem('token')}`},
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).catch(() => {
    throw new Error('kvorum console does not answer. Is it still running?');
  });
  if (answer.ok) return answer.json();
  const {code, detail} = await answer.json().catch(() => ({}));
  throw Object.assign(new Error(detail ?? `The answer was ${answer.status}.`), {status: answer.status, code});
}
