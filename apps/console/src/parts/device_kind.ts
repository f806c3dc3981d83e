import { numberIn, type Row } from '../api/table';
import { translate } from '../text/language';
import { terms } from '../text/terms';

/** By device flag. */
export const deviceKinds = ['app', 'web', 'pc'];

export const deviceKind = (x: Row) => translate(terms, deviceKinds[numberIn(x.flag)] ?? 'other');
