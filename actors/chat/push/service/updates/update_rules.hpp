#pragma once

#include "actors/chat/push/service/providers/push_job.hpp"
#include "actors/chat/push/service/push_content.hpp"
#include "actors/chat/push/service/push_rules.hpp"

/// Decides what corrects a push that a device has accepted. Pure.
namespace jindou::actors::device_push {

/// After this time, a notification is probably gone. A replacement would bring
/// it back.
constexpr std::int64_t replace_age_ms_max = 86'400'000;

/// A message as the store has it now.
struct current_message {
  std::optional<skip_cause> gone = {};
  /// It is empty if the message is removed, or its sender is erased.
  std::string from_uid = {};
  std::string preview = {};
};

/// Returns 0 for an empty text, and never for another.
std::uint64_t digest_of(std::string_view preview);

/// True if the device shows a text that it must no longer show. The user may
/// have dismissed the notification of a read message, so only a recall or a
/// removal replaces that.
/// Shape: `x` is an update.
bool needs_replacement(const chat_push& x, const push_facts& facts,
                       const current_message& now, std::int64_t wall_ms);

/// Returns the content of the update `x`, without kind and badge. It has no
/// text or name that the receiver may no longer see, and names no erased user.
providers::content update_content_of(const chat_push& x,
                                     const push_facts& facts,
                                     const current_message& now,
                                     push_texts texts);

} // namespace jindou::actors::device_push
