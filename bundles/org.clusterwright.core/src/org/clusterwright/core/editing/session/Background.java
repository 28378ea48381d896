package org.clusterwright.core.editing.session;

/** Runs a session's slow work off the UI thread, after a pause. The workbench gives one that schedules jobs, a test one that runs when told. */
@FunctionalInterface
public interface Background {
	void after(long milliseconds, Runnable work);
}
