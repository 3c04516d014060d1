/**
 * Something that a run has to show before it is `valid`. Every run has all demands, unless its system waives some.
 *
 * - `operations`: our clients did the work, some of it succeeded, and their record is consistent.
 * - `whole-schedule`: every fault came at its planned time.
 * - `effects`: the faults had an observed effect.
 * - `each-kind`: so had each kind of fault that was asked for.
 * - `traffic`: the partitions stopped traffic between the nodes.
 * - `busy-links`: if the run has only partitions, at least one of them met a message.
 * - `progress`: clients could read and write during the faults and after them.
 * - `kept-state`: state from before each fault was read after it.
 * - `rich-history`: the history is so rich that a violation can be planted in it, and each append was read.
 * - `declarations`: each oracle and action of the definition was seen at work.
 */
export type Demand =
  | 'operations'
  | 'whole-schedule'
  | 'effects'
  | 'each-kind'
  | 'traffic'
  | 'busy-links'
  | 'progress'
  | 'kept-state'
  | 'rich-history'
  | 'declarations';
