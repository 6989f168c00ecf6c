package io.nemcon.client.internal;

import javax.transaction.xa.XAResource;

/**
 * Marks an XAResource whose adapter tells the transaction of each piece of work that no savepoint can undo. Any other
 * is assumed to work for as long as it is associated with its branch.
 */
public interface ReportsItsWork extends XAResource {}
