/** Hinted handoff (DeCandia et al. 2007, §4.6): a replica that was away is sent the writes that it missed. */
@NullMarked
package dev.kvorum.core.handoff;

import org.jspecify.annotations.NullMarked;
