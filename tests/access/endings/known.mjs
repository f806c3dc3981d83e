// The log commands and the kinds of messages that the model knows. Each belongs to the step that causes it,
// or has a reason why no reader of a group can notice it. Add a step before you add a reason.

const words = (/** @type {Record<string, string>} */ all) =>
  Object.fromEntries(Object.entries(all).map(([name, text]) => [name, text.split(/\s+/)]));

export const commands = {
  steps: words({
    setUp: 'channel_put group_put group_rules_put group_settings import_extend conversation_put conversations_open',
    text: 'append_message profile_put',
    stream: 'event_put',
    picture: 'upload_charge hold_put',
    reply: 'quote_put',
    react: 'reaction_put',
    vote: 'vote_put',
    pin: 'pin_put',
    edit: 'message_edit',
    ban: 'flag_put',
    silence: 'group_silence',
    bar: 'bar_put table_put',
    unbar: 'table_drop',
    remove: 'members_remove group_remove conversation_drop conversations_drop pending_put pending_drop',
    add: 'members_add group_add',
    join: 'invite_put invite_join',
    decline: 'join_request_put join_request_end',
    endLink: 'invite_drop role_put',
    logOut: 'user_put control_put device_token_put devices_log_out',
    recall: 'messages_delete quote_drop holds_revoke',
    expiry: 'message_expire',
    purge: 'messages_hide messages_remove',
    moderatorPurge: 'report_file report_close',
    erasure: 'user_drop sender_drop reaction_drop removal_keep sanctions_keep report_erase control_drop',
    closePoll: 'poll_close',
    togglePublic: 'flags_put',
    eraseGroup: 'group_erase group_erase_end',
  }),
  others: words({
    'They change only what one user has': `device_put conversation_read settings_put marks_put inbox_marks_put draft_put
      activation_put reminders_put block_put push_put push_claim push_drop push_options_put`,
    'They count a quota, or free disk space': `log_trim contacts_charge invitations_charge upload_refund uses_recount
      holds_sweep report_put report_expire`,
    'They end no message, and access.test.mjs or rights.test.mjs has their effect on the rights': `channel_disband members_clear
      allowed_drop group_create group_join group_disband observers_add observers_remove group_freeze labels_put staff_put
      alerts_put members_assign announcements_put finality_put send_ban_put`,
  }),
};

/** The payloads of the HTTP API's description, and the flags of a stored message. */
export const kinds = {
  steps: words({
    setUp: 'SystemLinePayload system_line imported',
    text: 'TextPayload red_dot',
    mention: 'mentions',
    reply: 'has_reply',
    picture: 'ImagePayload file_keys',
    file: 'FilePayload',
    press: 'CardPayload has_details',
    statusLine: 'status_line no_duplicate_check',
    command: 'CommandPayload no_persist sync_once list_version',
    expiry: 'expires',
    stream: 'one_end',
  }),
  others: words({
    'They say how a message was sent': 'dup once replaced keeps_unread no_fan_out',
    'They describe a press': `keeps_presses ends_presses names_version history_since_join unreadable other_content
      names_edit_time quotes_exactly`,
    'The message had ended before it was stored': 'expired was_deleted',
  }),
};
