package org.clusterwright.remote;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Asks the user once for what several connections need: the two of a node, those that are made again after a loss, and all that use the same key. What he says stays in memory until
 * {@link #forget}.
 */
public final class SharedAnswers {
	private final SshQuestions user;
	private final Map<String, Question> questions = new ConcurrentHashMap<>();

	public SharedAnswers(SshQuestions user) {
		this.user = user;
	}

	public void forget() {
		questions.clear();
	}

	/** For one connection. */
	public SshQuestions forLink() {
		return new ForLink(user);
	}

	/** Something that is asked, and the last answer. */
	private static final class Question {
		private final ReentrantLock asking = new ReentrantLock();
		private Optional<String> answer = Optional.empty();
		private int answers;
	}

	private final class ForLink implements SshQuestions {
		private final SshQuestions answering;
		/** What this connection was told, and was wrong when it asks again. */
		private final Map<String, String> told = new ConcurrentHashMap<>();

		ForLink(SshQuestions answering) {
			this.answering = answering;
		}

		/** A node that is the jump host for another gets the password that it has already taken. */
		@Override
		public SshQuestions forJumpHost() {
			return new ForLink(answering.forJumpHost());
		}

		@Override
		public boolean trusts(SshHost host, String keyType, String fingerprint) {
			return shared("key " + host + " " + fingerprint, false, () -> answering.trusts(host, keyType, fingerprint) ? Optional.of("yes") : Optional.empty()).isPresent();
		}

		@Override
		public Optional<String> secret(SecretRequest asked) {
			return switch (asked.kind()) {
				case PASSWORD -> shared("password " + asked.host().account(), asked.again(), () -> answering.secret(asked));
				case PASSPHRASE -> shared("passphrase " + asked.prompt(), asked.again(), () -> answering.secret(asked));
				// Doing without sudo is an answer too, or each new connection would ask, or try a wrong password.
				case SUDO -> shared("sudo " + asked.host().user(), asked.again(),
						() -> answering.secret(asked).or(() -> Optional.of(""))).filter(given -> !given.isEmpty());
				// A code is good once.
				case OTHER -> answering.secret(asked);
			};
		}

		private Optional<String> shared(String what, boolean again, Supplier<Optional<String>> ask) {
			Question question = questions.computeIfAbsent(what, w -> new Question());
			int before = question.answers;
			try {
				question.asking.lockInterruptibly();
			} catch (InterruptedException e) {
				Thread.currentThread().interrupt();
				return Optional.empty();
			}
			try {
				boolean known = question.answer.isPresent() && !(again && question.answer.get().equals(told.get(what)));
				// Who has waited for the user's answer takes it, also when that is no.
				if (!known && question.answers == before) {
					question.answer = ask.get();
					question.answers++;
				}
				question.answer.ifPresent(a -> told.put(what, a));
				return question.answer;
			} finally {
				question.asking.unlock();
			}
		}

		@Override
		public void warn(String text) {
			answering.warn(text);
		}
	}
}
