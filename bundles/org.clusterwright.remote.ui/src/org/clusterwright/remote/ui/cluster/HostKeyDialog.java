package org.clusterwright.remote.ui.cluster;

import org.clusterwright.remote.SshHost;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.ButtonOrder;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;

/** Asks whether a new host key is the host's. Not to trust it is the default. */
final class HostKeyDialog extends MessageDialog {
	private static final int TRUST = 1;
	private static final String[] IDS = {"trust.no", "trust.yes"};

	HostKeyDialog(Shell shell, SshHost host, Place place, String keyType, String fingerprint) {
		super(shell, Messages.trust_title, null, NLS.bind(Messages.trust_ask, new Object[] {HostText.label(host.toString()), Places.name(place), HostText.label(keyType), HostText.label(fingerprint), file(keyType)}), QUESTION, 0,
				Messages.trust_no, Messages.trust_yes);
	}

	/** Where sshd keeps the key. */
	private static String file(String type) {
		return "/etc/ssh/ssh_host_" + (type.startsWith("ecdsa") ? "ecdsa" : type.equals("ssh-ed25519") ? "ed25519" : type.equals("ssh-dss") ? "dsa" : "rsa") + "_key.pub";
	}

	boolean isTrusted() {
		return getReturnCode() == TRUST;
	}

	@Override
	protected Button createButton(Composite parent, int id, String label, boolean first) {
		Button button = super.createButton(parent, id, label, first);
		button.setData("org.clusterwright.id", IDS[id]);
		return button;
	}

	@Override
	protected void initializeBounds() {
		super.initializeBounds();
		ButtonOrder.placeCancel(getButton(0));
	}
}
