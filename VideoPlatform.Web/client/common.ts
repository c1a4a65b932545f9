// The small modules that several scripts use. The build imports this into all of them, or each module would become a file of its own.
import './ask.js';
import './captions/cues.ts';
import './drafts.ts';
import './edits/save.ts';
import './live.js';
import './post.js';
import './time.ts';
import './times.js';
import './toast.js';
import './positions.ts';
