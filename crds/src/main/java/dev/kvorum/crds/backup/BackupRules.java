package dev.kvorum.crds.backup;

import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules for {@code spec.backup} and {@code spec.restore}: constants for the CRD, and Java for the operator. */
public final class BackupRules {

    public static final String NO_STORE = "spec.restore has no store; set spec.restore.store or spec.backup.store";

    static final String NAME = "^[a-z0-9-]+$";
    static final String OBJECT = "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$";
    static final String WORD = "^[A-Za-z0-9][-A-Za-z0-9_.]*$";
    static final String PREFIX = "^[A-Za-z0-9][-A-Za-z0-9_.]*(/[A-Za-z0-9][-A-Za-z0-9_.]*)*$";
    static final String ENDPOINT = "^https?://([-A-Za-z0-9.]+|\\[[0-9a-fA-F:]+\\])(:[0-9]{1,5})?/?$";
    static final String ID = "^(latest|[0-9]{8}T[0-9]{6}Z-[0-9a-f]+)$";
    static final String RATE = "^[1-9][0-9]{0,8}(Ki|Mi|Gi)?$";
    private static final String CRON = "^[-0-9*/,]+( +[-0-9*/,]+){2}( +[-0-9A-Za-z*/,]+){2}$";
    private static final String SPAN = "^[1-9][0-9]{0,4}[smhd]$";
    private static final String INTERVAL = "^(([1-9][0-9]?|[1-5][0-9][0-9]|600)s|([1-9]|10)m)$";

    /** Only the commonest mistake, because a longer pattern is too costly for CEL. The operator parses the time. */
    private static final String ZONELESS = "^[0-9]+-[-0-9]+([T ][0-9:.]+)?$";

    static final String CRON_RULE = "self.matches('" + CRON + "')";
    static final String SPAN_RULE = "self.matches('" + SPAN + "')";
    static final String BEFORE_RULE = "!has(self.before) || self.backup == 'latest'";
    static final String AT_RULE = "!has(self.at) || (self.backup == 'latest' && !has(self.before))";
    static final String INTERVAL_RULE = "self.matches('" + INTERVAL + "')";
    static final String ZONE_RULE = "type(self) == int || !self.matches('" + ZONELESS + "')";

    static final String NO_CRON =
            " is not a cron schedule; use minute, hour, day, month and weekday, such as \"0 4 * * 0\"";
    static final String NO_SPAN = " is not a duration; use a number with s, m, h or d, such as 14d";
    static final String NO_RATE =
            "spec.backup.bytesPerSecondPerNode is not valid; use bytes with Ki, Mi or Gi, such as 50Mi";
    static final String ONE_PLACE = "a store has both s3 and claimName, or neither; set one";
    static final String ONE_LOGIN = "s3 has both credentialsSecret and workloadIdentity: true, or neither; set one";
    static final String BEFORE_AN_ID = "before cannot be combined with a backup ID; remove one of them";
    static final String AT_AND_MORE = "at cannot be combined with a backup ID or before; keep only one of them";
    static final String NO_INTERVAL = "spec.backup.continuous.interval is not valid; use 1s to 600s, or 1m to 10m";
    static final String NO_ZONE = " needs a time of day and a time zone, such as 2027-01-05T09:00:00Z for UTC,"
            + " 2027-01-05 10:00 +01:00 or 2027-01-05 10:00 Europe/Berlin";

    private final List<String> broken = new ArrayList<>();

    private BackupRules() {}

    /** One message for each rule that these two sections of a spec break. */
    public static List<String> broken(@Nullable Backup backup, @Nullable Restore restore) {
        var rules = new BackupRules();
        if (backup != null) {
            rules.judgeBackup(backup);
        }
        if (restore != null) {
            rules.judgeRestore(restore);
            rules.unless(backup != null || restore.store() != null, NO_STORE);
        }
        return rules.broken;
    }

    private void judgeBackup(Backup backup) {
        judgeStore("spec.backup.store", backup.store());
        unless(fits(backup.schedule(), CRON), "spec.backup.schedule" + NO_CRON);
        unless(fits(backup.rehearse(), CRON), "spec.backup.rehearse" + NO_CRON);
        unless(fits(backup.fullEvery(), SPAN), "spec.backup.fullEvery" + NO_SPAN);
        unless(fits(backup.keep(), SPAN), "spec.backup.keep" + NO_SPAN);
        Continuous log = backup.continuous();
        if (log != null) {
            unless(fits(log.interval(), INTERVAL), NO_INTERVAL);
            unless(fits(log.keep(), SPAN), "spec.backup.continuous.keep" + NO_SPAN);
        }
        IntOrString rate = backup.bytesPerSecondPerNode();
        unless(rate.getIntVal() == null ? fits(rate.getStrVal(), RATE) : rate.getIntVal() >= 1, NO_RATE);
    }

    private void judgeRestore(Restore restore) {
        judgeForm("spec.restore.backup", restore.backup(), ID);
        unless(restore.at() == null || !restore.at().matches(ZONELESS), "spec.restore.at" + NO_ZONE);
        unless(restore.before() == null || !restore.before().matches(ZONELESS), "spec.restore.before" + NO_ZONE);
        unless(
                restore.at() == null || (restore.backup().equals(Restore.LATEST) && restore.before() == null),
                AT_AND_MORE);
        unless(restore.before() == null || restore.backup().equals(Restore.LATEST), BEFORE_AN_ID);
        if (restore.store() != null) {
            judgeStore("spec.restore.store", restore.store());
        }
    }

    private void judgeStore(String path, Store store) {
        Store.S3 s3 = store.s3();
        unless((s3 == null) != (store.claimName() == null), path + ": " + ONE_PLACE);
        judgeForm(path + ".claimName", store.claimName(), OBJECT);
        judgeForm(path + ".prefix", store.prefix(), PREFIX);
        judgeForm(path + ".encryptionSecret", store.encryptionSecret(), OBJECT);
        if (s3 != null) {
            unless((s3.credentialsSecret() != null) != s3.workloadIdentity(), path + "." + ONE_LOGIN);
            judgeForm(path + ".s3.bucket", s3.bucket(), WORD);
            judgeForm(path + ".s3.region", s3.region(), WORD);
            judgeForm(path + ".s3.endpoint", s3.endpoint(), ENDPOINT);
            judgeForm(path + ".s3.caSecret", s3.caSecret(), OBJECT);
            judgeForm(path + ".s3.credentialsSecret", s3.credentialsSecret(), OBJECT);
        }
    }

    private void judgeForm(String path, @Nullable String value, String form) {
        unless(fits(value, form), path + " must match " + form);
    }

    private static boolean fits(@Nullable String value, String form) {
        return value == null || value.matches(form);
    }

    private void unless(boolean holds, String message) {
        if (!holds) {
            broken.add(message);
        }
    }
}
