#include "apps/move/file/merge/file_copier.hpp"

#include "apps/move/file/stream_content.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <utility>
#include <vector>

namespace jindou::moving {

result<file_sources, std::string>
file_sources::parse(const std::string& hosts, const std::string& networks) {
  auto all_hosts = actors::device_push::providers::endpoint_rules::parse(
    "*.stream-io-cdn.com," + hosts);
  if (!all_hosts)
    return "--file-hosts: " + all_hosts.error();
  auto all_networks = actors::address_list::parse(networks);
  if (!all_networks)
    return "--file-networks: " + all_networks.error();
  file_sources res;
  res.hosts_ = *std::move(all_hosts);
  res.networks_ = *std::move(all_networks);
  return res;
}

/// The URL is made of the checked parts, so libcurl cannot read another host.
std::optional<std::string>
file_sources::url_of(std::string_view address) const {
  const auto x
    = hosts_.check(without_spaces(address.substr(0, address.find('#'))));
  return x ? std::optional{x->origin() + x->target} : std::nullopt;
}

std::string lasting_part_of(std::string_view address) {
  return std::string{is_ending_address(address)
                       ? address.substr(0, address.find('?'))
                       : address};
}

file_copier::file_copier(file_sources sources, node_link& node,
                         import_ledger& ledger, import_tally& tally,
                         report& log)
    : sources_(std::move(sources)),
      node_(node),
      ledger_(ledger),
      tally_(tally),
      log_(log),
      limits_{0, sources_.networks()} {
  // nop
}

void file_copier::read_limits() {
  const auto found = node_.ask("/file/limits", json::object());
  has_store_ = number_in(found, "enabled") != 0;
  limits_.bytes_max = number_in(found, "bytes_max");
}

bool file_copier::may_copy(std::string_view address) const {
  return has_store_ && sources_.url_of(address);
}

void file_copier::copy(std::span<file_copy* const> all) {
  if (!node_.is_real()) {
    for (auto* x : all) {
      x->done = copied_file{"key"};
      if (is_ending_address(x->address))
        log_.note("the addresses of some files end, those of Stream 14 days "
                  "after the export. Import before that, into a node that "
                  "stores files");
    }
    return;
  }
  std::vector<std::string> errors(all.size());
  node_.in_parallel(all.size(), [&](api_client& client, std::size_t i) {
    auto& x = *all[i];
    if (auto done
        = transfer_file(client, *sources_.url_of(x.address), x.to, limits_))
      x.done = *std::move(done);
    else
      errors[i] = done.error();
  });
  for (std::size_t i = 0; i < all.size(); ++i)
    if (const auto& x = *all[i]; !x.done)
      ledger_.note_failure(
        "files whose copy has failed, which the next run tries again",
        fmt::format("{}: cannot copy {}: {}", x.about,
                    shortened(lasting_part_of(x.address)), errors[i]));
}

void file_copier::count_link(std::string_view address) {
  if (!is_ending_address(address))
    return;
  tally_.leave_out("files that stay links, although their addresses end");
  if (!has_store_)
    log_.note("the node stores no files, so the import has copied none. Set "
              "files.dir or files.bucket-url, and run it again");
  else if (!sources_.url_of(address))
    log_.note("the addresses of some files end, and the import copies only "
              "over HTTPS from the hosts of Stream and of --file-hosts");
}

} // namespace jindou::moving
