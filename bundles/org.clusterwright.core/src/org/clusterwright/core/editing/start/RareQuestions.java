package org.clusterwright.core.editing.start;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.findings.Severity;

/** The questions whose proposal suits most clusters, so that the wizard shows them only on request. */
public final class RareQuestions {
	private static final Set<String> KEYS = Set.of("timezone", "direct", "management", "net.vlan", "net.mtu", "ntp",
			"bond-mode", "first-link", "second-link", "migration", "bridge", "bmc-passwords", "bmc-role", "bmc-cipher",
			"fence-verify", "survivor", "delay", "sector-size", "label", "efi", "boot", "drbd-version",
			"rate", "volume-group", "guest.vlan", "firmware", "fstype", "mount-options", "nfs-options", "address-name",
			"balance", "health-path", "also", "ping", "mail");

	private RareQuestions() {
	}

	/** Leaves out what has an answer, a warning or an error. The cells of a column go or stay together. */
	public static List<Question> of(NewDesign draft, List<NewDesignReview.Remark> remarks) {
		Stream<String> troubled = remarks.stream().filter(remark -> remark.severity() != Severity.INFO)
				.flatMap(remark -> remark.question().stream()).map(Question::id);
		Set<String> kept = Stream.concat(draft.answers().keySet().stream(), troubled).map(QuestionTexts::key)
				.collect(Collectors.toSet());
		return draft.questions().stream()
				.filter(question -> isRare(question) || draft.interview().rare.contains(question.id()))
				.filter(question -> !kept.contains(QuestionTexts.key(question.id()))).toList();
	}

	/** The template that needs a qnetd host proposes its address. */
	private static boolean isRare(Question question) {
		return KEYS.contains(QuestionTexts.key(question.id()))
				|| question.id().equals("qnetd") && question.value().isEmpty();
	}
}
