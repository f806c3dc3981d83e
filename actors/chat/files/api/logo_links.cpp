#include "actors/chat/files/api/logo_links.hpp"

#include "actors/chat/files/api/call_addresses.hpp"
#include "actors/chat/files/hold_writes.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

/// The profile comes first, because it nearly always has the hold. A logo from
/// a JWT has only that of its upload.
std::vector<hold_place> places_of_logo(const channel_key& profile,
                                       const std::string& logo) {
  return {hold_place::in_profile(profile, logo),
          hold_place::in_chat(files_channel_of(profile), logo)};
}

} // namespace

void logo_links::add_to(json_object& to, const channel_key& profile) const {
  const auto found = links.find(profile);
  if (found == links.end())
    return;
  to.text("logo_url", found->second.url);
  if (const auto& size = found->second.size)
    to.number("logo_size", *size);
}

waiting<result<logo_links>>
read_logo_links(http_call& call, const std::vector<keyed::profile_row>& all) {
  logo_links res;
  if (file_store_of(call.options.config->files) == file_store::none)
    co_return res;
  std::vector<std::vector<hold_place>> places(all.size());
  for (std::size_t i = 0; i < all.size(); ++i)
    if (is_managed_key(all[i].logo))
      places[i] = places_of_logo(all[i].channel, all[i].logo);
  CO_TRY(holds, co_await first_live_holds(call, std::move(places)));
  const auto signer = download_signer_for(call);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& x = all[i];
    if (const auto& hold = holds[i])
      res.links[x.channel] = {signer.url_of(x.logo), hold->size};
    else if (!x.logo.empty()
             && shown_type_of(x.logo, files_channel_of(x.channel)))
      res.links[x.channel] = {signer.url_of(x.logo)};
  }
  co_return res;
}

waiting<result<void>> hold_logo(http_call& call, channel_key profile,
                                std::string logo) {
  if (!is_managed_key(logo))
    co_return result<void>{};
  std::vector<channel_key> one{profile};
  CO_TRY(old, co_await read_profiles(call, std::move(one)));
  if (old.front().logo == logo)
    co_return result<void>{};
  std::vector<hold_copy> copies;
  copies.push_back(
    {places_of_logo(profile, logo), hold_place::in_profile(profile, logo).id});
  CO_TRY(done, co_await copy_holds(call, data_owner::channel(profile), copies));
  co_return done.front() == errc::none ? result<void>{} : errc::not_found;
}

} // namespace jindou::actors::http
