package org.clusterwright.model.secrets;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.regex.Pattern;

import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.FileAccess;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.WholeTexts;

/** Who may read a file of the user's, or a generated file with text of theirs, if that holds a key or a password. */
public final class RawSecrets {
	/** Every program of every account looks names up there. */
	private static final String HOSTS = "/etc/hosts";
	/** Generated files that a server reads under its own account. */
	private static final Pattern READ_WITHOUT_ROOT = Pattern.compile("/etc/(mysql|postgresql|systemd/network)/.*");
	/** Their programs read them before they give up root's rights, if they ever do. */
	private static final Pattern READ_BY_ROOT = Pattern.compile("/etc/(?:(?:haproxy|wireguard|keepalived|netplan"
			+ "|NetworkManager|network|drbd\\.d|iscsi|tgt|target|sssd)/.*|drbd\\.conf|ssh/ssh_host_.*|rsyncd\\.secrets"
			+ "|postfix/(?:sasl/)?sasl_passwd|sysconfig/network-scripts/.*)");
	/** These servers load their keys as root. A list of passwords, however, is read for each request. */
	private static final Pattern KEYS_READ_BY_ROOT = Pattern.compile("/etc/(?:nginx|apache2|httpd|postfix)/.*");
	/** These settings of nginx only sound like passwords. */
	private static final Pattern UPSTREAM = Pattern.compile("\\b(?:proxy|fastcgi|uwsgi|scgi|grpc)_pass\\b");
	private static final int OTHERS = 07;

	/** Each check and each node's files ask about the same texts. */
	private static final Map<String, Boolean> JUDGED = Collections.synchronizedMap(new WeakHashMap<>());

	/** Why others could read a secret. */
	public enum Exposure {
		/** The design states a mode that lets them. */
		STATED_MODE,
		/** Only the user knows which account has to read the file. */
		UNKNOWN_READER,
		/** The file cannot be private. */
		PUBLIC_FILE
	}

	private RawSecrets() {
	}

	/** Whether the text has a key or a password written out, or had one before it was masked for the journal. */
	public static boolean holdsLiteral(Raw raw) {
		if (raw.getText() != null && FileAccess.deniesPassword(raw)) {
			return SecretContent.surelyHoldsKey(raw.getText());
		}
		return raw.getText() != null
				&& JUDGED.computeIfAbsent(raw.getText(), text -> SecretContent.holdsSecret(StandIns.asSecrets(text)));
	}

	/**
	 * Whether its file becomes private because of that. Where this could lock out a running server, the file stays as
	 * it is, and {@link #exposure} tells.
	 */
	public static boolean makesPrivate(Raw raw) {
		return holdsLiteral(raw) && !isPublic(raw) && (!isWhole(raw) || isReaderKnown(raw));
	}

	/** Whether only its owner reads it, unless the design states a mode. */
	public static boolean isPrivateByDefault(Raw raw) {
		return hasPlaceholder(raw) || NamedPasswords.areIn(StandIns.asWritten(raw.getText())) || makesPrivate(raw);
	}

	/**
	 * Whether no line of it may be shown. A mask finds only the secrets that have a name, and where one is written out
	 * there may be others. Only placeholders tell why a file is private without that doubt.
	 */
	public static boolean isWithheld(Raw raw) {
		if (!isWhole(raw) || raw.getText() == null) {
			return false;
		}
		boolean hasNames = NamedPasswords.areIn(UPSTREAM.matcher(StandIns.asWritten(raw.getText())).replaceAll(""));
		boolean isClosed = FileAccess.of(raw).mode().map(mode -> (mode & OTHERS) == 0).orElse(hasNames);
		return holdsLiteral(raw) || isClosed && (hasNames || !hasPlaceholder(raw));
	}

	/** Empty if it has no secret, or if others cannot read it. */
	public static Optional<Exposure> exposure(Raw raw) {
		if (raw.getText() == null || raw.getPath() == null) {
			return Optional.empty();
		}
		boolean isLiteral = holdsLiteral(raw);
		if (FileAccess.of(raw).mode().filter(mode -> (mode & OTHERS) != 0).isPresent()) {
			return isLiteral || hasPlaceholder(raw) ? Optional.of(Exposure.STATED_MODE) : Optional.empty();
		}
		if (!isLiteral || makesPrivate(raw)) {
			return Optional.empty();
		}
		if (!raw.getPath().equals(HOSTS)
				&& (hasPlaceholder(raw) || NamedPasswords.areIn(StandIns.asWritten(raw.getText())))) {
			return Optional.empty();
		}
		return Optional.of(isPublic(raw) ? Exposure.PUBLIC_FILE : Exposure.UNKNOWN_READER);
	}

	/** False if the text only looks like a secret, as a checksum does. The journal masks what it takes for one. */
	public static boolean isCertain(Raw raw) {
		return raw.getText().contains(Secrets.MARK) || SecretContent.surelyHoldsSecret(raw.getText());
	}

	/** Whether a server reads the generated file at this path under its own account. */
	public static boolean isReadWithoutRoot(String path) {
		return READ_WITHOUT_ROOT.matcher(path).matches();
	}

	private static boolean isPublic(Raw raw) {
		return HOSTS.equals(raw.getPath()) || !isWhole(raw) && isReadWithoutRoot(String.valueOf(raw.getPath()));
	}

	private static boolean isWhole(Raw raw) {
		return WholeTexts.ANCHOR.equals(raw.getAnchor());
	}

	private static boolean hasPlaceholder(Raw raw) {
		return StandIns.asWritten(String.valueOf(raw.getText())).contains(Secrets.MARK);
	}

	/** An owner with a group but without a mode leaves open which of the two is meant to read. */
	private static boolean isReaderKnown(Raw raw) {
		FileAccess access = FileAccess.of(raw);
		if (access.mode().isPresent() || access.owner().isPresent()) {
			return access.mode().isPresent() || access.owner().get().endsWith(":root");
		}
		String path = String.valueOf(raw.getPath());
		return READ_BY_ROOT.matcher(path).matches() || KEYS_READ_BY_ROOT.matcher(path).matches()
				&& raw.getText().contains("PRIVATE KEY-----");
	}
}
