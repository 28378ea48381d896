package org.clusterwright.ui.prove;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.practice.PracticeHost;
import org.clusterwright.prove.Subject;
import org.clusterwright.prove.TestResult;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Waiting;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;

/** A design before its tests run, with a model of its own, so that editing can go on. {@code rows} have the predictions. */
record Prospect(String text, Subject subject, List<TestResult> rows, boolean needsImage) {
	/** Absent if the user gave up, or has been told why it cannot be tested. */
	static Optional<Prospect> of(Shell shell, String text, Optional<StackName> stack) {
		AtomicReference<IOException> failure = new AtomicReference<>();
		Optional<Prospect> prospect = Waiting.<Optional<Prospect>>on(Messages.title, cancelled -> {
			ClusterLanguage language = stack.map(DesignServices.language()::on).orElseGet(DesignServices::language);
			try {
				Subject subject = Subject.of(language.validate(text), DesignServices.language());
				return Optional.of(new Prospect(text, subject, subject.tests().stream().map(t -> TestResult.notRun(subject, t)).toList(), PracticeHost.needsImage()));
			} catch (IOException e) {
				failure.set(e);
				return Optional.empty();
			}
		}).flatMap(p -> p);
		if (failure.get() != null) {
			MessageDialog.openError(shell, Messages.title, NLS.bind(Messages.broken, IoMessages.of(failure.get())));
		}
		return prospect;
	}
}
