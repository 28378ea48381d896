package org.clusterwright.status.live;

/** Which of two clusters that have the same names and addresses. They share no keys, known hosts or passwords, and everything that shows one says which it is. */
public enum Place {
	/** The real one. */
	SITE,
	/** One to try things on, on this machine. */
	PRACTICE
}
