// The numbers that the two threads share.
'use strict';

module.exports = {
  BELL: 0,     // 1 when a reply waits for the program
  HOLDING: 1,  // above 0 while the program wants to stop by itself at a signal
  SIGNAL: 2,   // the signal that came, or 0
  SLOTS: 3,
};
