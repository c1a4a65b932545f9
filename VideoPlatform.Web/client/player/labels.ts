// The tooltips and spoken names of media-chrome's controls. It reads them as it defines its elements, so this is imported first.
import { addTranslation, setLanguage } from 'media-chrome/dist/utils/i18n.js';
import { t } from '../texts.js';

const labels = {
  Audio: t('Audio'),
  Captions: t('Captions'),
  'Enable captions': t('Enable captions'),
  'Disable captions': t('Disable captions'),
  'Enter fullscreen mode': t('Enter fullscreen mode'),
  'Exit fullscreen mode': t('Exit fullscreen mode'),
  Mute: t('Mute'),
  Unmute: t('Unmute'),
  'Enter picture in picture mode': t('Enter picture in picture mode'),
  'Exit picture in picture mode': t('Exit picture in picture mode'),
  Play: t('Play'),
  Pause: t('Pause'),
  'Playback rate': t('Playback rate'),
  'Playback rate {playbackRate}': t('Playback rate {playbackRate}'),
  Quality: t('Quality'),
  Settings: t('Settings'),
  Auto: t('Auto'),
  Off: t('Off'),
  'audio player': t('audio player'),
  'video player': t('video player'),
  volume: t('volume'),
  seek: t('seek'),
  'playback time': t('playback time'),
  'media loading': t('media loading'),
  'chapter: {chapterName}': t('chapter: {chapterName}'),
  'seek to live': t('seek to live'),
  'playing live': t('playing live'),
  hour: t('hour'),
  hours: t('hours'),
  minute: t('minute'),
  minutes: t('minutes'),
  second: t('second'),
  seconds: t('seconds'),
  '{time} remaining': t('{time} remaining'),
  '{currentTime} of {totalTime}': t('{currentTime} of {totalTime}'),
  'video not loaded, unknown time.': t('video not loaded, unknown time.'),
  'closed captions': t('closed captions'),
  Live: t('Live'),
};

const { lang } = document.documentElement;
// It has most labels twice: for the tooltip, and in lower case for screen readers.
const spoken = Object.fromEntries(Object.entries(labels).map(([key, label]) => [key.toLowerCase(), label]));
if (lang !== 'en') addTranslation(lang, { ...spoken, ...labels } as unknown as Parameters<typeof addTranslation>[1]);
setLanguage(lang);
