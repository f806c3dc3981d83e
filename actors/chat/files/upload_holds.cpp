#include "actors/chat/files/upload_holds.hpp"

#include "actors/chat/files/hold_reads.hpp"
#include "actors/node_api/access/policy_reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <utility>

namespace jindou::actors {

namespace {

/// A managed key has the first half of the hash of its chat.
bool is_hold_of_upload(const keyed::hold_id& x) {
  const auto half = x.holder.id.substr(0, managed_key_mark.size());
  return x.holder.kind == keyed::holder_kind::chat
         && x.key.find('/' + std::string{managed_key_mark} + half + '/')
              != std::string::npos;
}

waiting<result<bool>> is_granted(node_call& call, access_case& x,
                                 policy::action what,
                                 const option_values& options) {
  CO_TRY(res, co_await ask_policy(call, x, what, options));
  co_return res.why == errc::none;
}

/// Applies the rules of /file/upload again.
waiting<result<bool>> may_still_upload(node_call& call, access_case x,
                                       const option_values& options) {
  const auto reads
    = co_await is_granted(call, x, policy::action::read, options);
  if (!reads || !*reads)
    co_return reads;
  co_return co_await is_granted(call, x, policy::action::upload, options);
}

/// True if the user's bytes may still appear at the holder of `x`.
waiting<result<bool>> may_reach_holder(node_call& call, const file_hold& x,
                                       const uploader& by,
                                       const option_values& options) {
  if (x.revoked != keyed::revocation::none && is_hold_of_upload(x.id))
    co_return false;
  if (by.uid.empty() || !x.is_live()
      || x.id.holder.id == channel_hash_of(by.channel))
    co_return true;
  // The hold of a logo does not name its group, which may be frozen by now.
  if (x.id.holder.kind == keyed::holder_kind::channel_profile)
    co_return false;
  if (x.chat.id.empty())
    co_return true;
  access_case there{
    by.uid, {x.chat.type, std::string{without_command_suffix(x.chat.id)}}};
  if (x.added_by == user_hash_of(by.uid))
    co_return co_await may_still_upload(call, std::move(there), options);
  there.uid.clear(); // Only the state of that chat counts.
  co_return co_await is_granted(call, there, policy::action::finish_upload,
                                options);
}

waiting<result<bool>> do_holds_admit(node_call& call, const std::string& key,
                                     const uploader& by,
                                     const option_values& options) {
  auto is_kept = false;
  for (hold_pages pages{key, true}; !pages.ended();) {
    CO_TRY(page, co_await pages.next(call));
    for (const auto& x : page) {
      // The prefix also matches the same key with an extension.
      if (x.id.key != key)
        continue;
      is_kept |= x.revoked == keyed::revocation::none && x.keeps_file();
      if (auto ok = co_await may_reach_holder(call, x, by, options);
          !ok || !*ok)
        co_return ok;
    }
  }
  co_return is_kept;
}

} // namespace

waiting<result<bool>> may_store_file(node_call call, std::string key,
                                     uploader by, shared_options config) {
  if (is_managed_key(key))
    if (auto ok = co_await do_holds_admit(call, key, by, *config); !ok || !*ok)
      co_return ok;
  if (by.uid.empty())
    co_return true;
  access_case own{std::move(by.uid), std::move(by.channel)};
  co_return co_await may_still_upload(call, std::move(own), *config);
}

} // namespace jindou::actors
