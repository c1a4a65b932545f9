// Fills "Continue watching". Positions have only ids and times: titles and pictures come from the server, which checks access.
import { keep } from './kept.js';
import { pageAt } from './page.js';
import { canResume, isFinished, ownKey, positionOf, watchedIds } from './positions.ts';
import { post } from './post.js';
import { t } from './texts.js';
import { readable } from './times.js';
import { toast } from './toast.js';

/** More are requested than shown, because the account can have finished some, or lost access to them. */
const maxRequested = 40;
const maxShown = 4;

const section = document.querySelector('[data-unfinished]') as HTMLElement;

const tokenForm = () => document.querySelector('form.sign-out') as HTMLFormElement;

/** Returns the videos that the account has begun, the last one first. */
function begun(): string[] {
  const watchedAt = (id: string) => positionOf(id)?.on ?? 0;
  return watchedIds()
    .filter(id => /^[0-9a-f-]{36}$/.test(id) && !isFinished(id) && canResume(positionOf(id)))
    .sort((one, other) => watchedAt(other) - watchedAt(one));
}

function cardOf(id: string, grid: Element): Element | undefined {
  const card = grid.querySelector(`[data-key="${id}"]`);
  const bar = card?.querySelector('progress');
  const kept = positionOf(id);
  if (!card || !bar || !kept || !canResume(kept, bar.max)) return;
  bar.value = kept.at;
  const query = new URLSearchParams({ ...(kept.list ? { list: kept.list } : {}), autoplay: '1' });
  for (const link of card.querySelectorAll('a')) link.href = `/watch/${id}?${query}`;
  card.querySelector('button')?.addEventListener('click', async () => {
    try {
      await post(`/web/progress/${id}/forget`, new FormData(tokenForm()));
    } catch (failure) {
      toast((failure as Error).message, true);
      return;
    }
    keep(ownKey(`watch:${id}`), undefined);
    card.remove();
    section.hidden = !grid.firstElementChild;
    (section.hidden ? document.getElementById('content') : section.querySelector('h1'))?.focus();
  });
  return card;
}

async function show(ids: string[]): Promise<void> {
  const status = section.querySelector('[role=status]') as HTMLElement;
  section.hidden = false;
  const grid = (await pageAt(`/web/unfinished?ids=${ids}`))?.querySelector('.grid');
  if (!grid) {
    status.textContent = t('This list could not be loaded. Reload the page to try again.');
    return;
  }
  grid.replaceChildren(...ids.flatMap(id => cardOf(id, grid) ?? []).slice(0, maxShown));
  status.replaceWith(grid);
  readable(section);
  section.hidden = !grid.firstElementChild;
}

const recent = begun().slice(0, maxRequested);
if (recent.length > 0) void show(recent);
