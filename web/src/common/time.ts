/** Formats milliseconds as hh:mm:ss: a timestamp in UTC, or a duration of less than a day. */
export const formatTime = (time: number): string => new Date(time).toISOString().slice(11, 19);

/** Formats a timestamp as yyyy-mm-dd hh:mm:ss in UTC. */
export const formatDateTime = (time: number): string =>
  new Date(time).toISOString().slice(0, 19).replace("T", " ");
