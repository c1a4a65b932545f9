export const partOf = <T extends HTMLElement>(root: ParentNode, selector: string) => root.querySelector(selector) as T;

export const videoOfPage = () => document.querySelector<HTMLVideoElement>('hls-video');
