// Checks the editor's arithmetic against a file of 60 separate seconds. EditTabTests bundles and runs it; its argument is the seed.
import assert from 'node:assert/strict';
import { fateOf, fileTimeOf, keptOf, spanOfLines, versionTimeOf, withCut, withRestored } from '../../VideoPlatform.Web/client/trim/edit.ts';
import { audioPlaylistOf, segmentsOf, takePriming } from '../../VideoPlatform.Web/client/trim/sound.ts';
import { cutsOf, textOfCuts } from '../../VideoPlatform.Web/client/trim/times.ts';
import { View } from '../../VideoPlatform.Web/client/trim/view.ts';

const length = 60;
const span = (start, end) => ({ start, end });
let seed = Number(process.argv[2]);

function below(limit) {
  seed = (seed * 48_271) % 2_147_483_647;
  return seed % limit;
}

for (let run = 0; run < 200; run++) {
  let edit = { start: below(20), end: length - below(20), cuts: [] };
  const isKept = Array.from({ length }, (_, second) => second >= edit.start && second < edit.end);
  for (let step = 0; step < 20; step++) {
    const [start, restores] = [below(length), below(2) === 0];
    const changed = span(start, Math.min(length, start + 1 + below(8)));
    edit = (restores ? withRestored : withCut)(edit, changed);
    isKept.fill(restores, changed.start, changed.end);

    const [kept, seconds] = [keptOf(edit), [...isKept.keys()].filter(second => isKept[second])];
    for (const second of isKept.keys()) {
      assert.equal(fateOf(kept, span(second, second + 1)), isKept[second] ? 'kept' : 'cut');
      assert.equal(versionTimeOf(kept, second), seconds.filter(each => each < second).length);
    }
    for (const [shownAt, second] of seconds.entries()) assert.equal(fileTimeOf(kept, shownAt), second);
    assert.ok(edit.cuts.every((cut, i) => i === 0 || cut.start > edit.cuts[i - 1].end));
    assert.deepEqual(cutsOf(textOfCuts(edit.cuts)), edit.cuts);
  }
}

assert.equal(textOfCuts([span(0, 10), span(600.125, 3600)]), '0:00 - 0:10\n10:00.125 - 1:00:00');
assert.deepEqual(cutsOf('0:30-0:40\n\nsoon\n9 - 8\n1 - 2 - 3\n 5,5 – 7 '), [span(5.5, 7), span(30, 40)]);

// A short pause goes with the lines around it, and a long one stays.
const lines = [span(0, 2), span(3, 5), span(20, 22)];
assert.deepEqual(spanOfLines([span(0, length)], lines, 1, 1), span(3, 5));
assert.deepEqual(spanOfLines([span(2, 20)], lines, 1, 1), span(2, 5));
assert.equal(fateOf([span(0, 4)], lines[1]), 'divided');

const view = new View(7200);
view.zoom(4, 3600);
assert.deepEqual([view.start, view.end, view.ticks(4)], [2700, 4500, [3000, 3600, 4200]]);
view.reveal(7199);
assert.equal(view.end, 7200);
view.zoom(1e9, 0);
assert.deepEqual([view.start, view.end], [0, 2]);
view.zoom(1e-9, 1);
assert.deepEqual([view.start, view.end], [0, 7200]);

const track = (name, isDefault) => `#EXT-X-MEDIA:TYPE=AUDIO,NAME="${name}",DEFAULT=${isDefault},AUTOSELECT=YES,URI="manifest/${name}"\n`;
const picture = '#EXT-X-STREAM-INF:BANDWIDTH=1,RESOLUTION=2x2\nmanifest/2p\n';
assert.equal(audioPlaylistOf(track('a', 'NO') + track('b', 'YES') + picture), 'manifest/b');
assert.equal(audioPlaylistOf('#EXT-X-STREAM-INF:BANDWIDTH=1\nmanifest/audio\n'), 'manifest/audio');
assert.equal(audioPlaylistOf(picture), undefined);
const [, second] = segmentsOf('#EXTINF:6.5,\n../segment/0\n#EXTINF:2,\n../segment/1?token=t\n', new URL('http://host/manifest/audio'), 0.5);
assert.deepEqual([second.start, second.end, second.address.href], [6, 8, 'http://host/segment/1?token=t']);

const header = Buffer.alloc(64);
header.write('edts....elst', 4);
header.writeInt32BE(12_000, 28);
header.write('mdhd', 40);
header.writeInt32BE(48_000, 56);
assert.deepEqual([takePriming(header), header.toString('latin1', 4, 8), takePriming(header)], [0.25, 'free', 0]);

console.log('passed');
