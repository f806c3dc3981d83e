#include "actors/buckets/store_kind.hpp"

#include "messages/basics/bucket_url.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

constexpr store_kind store_kinds[]{
  {"s3", ".amazonaws.com", "If-None-Match", "*"},
  {"oss", ".aliyuncs.com", "x-oss-forbid-overwrite", "true", false},
  {"cos", ".myqcloud.com", "x-cos-forbid-overwrite", "true"},
  {"b2", ".backblazeb2.com", "", ""},
};

} // namespace

const store_kind& store_kind_of(const option_sections::files& files) {
  const auto* found
    = std::ranges::find(store_kinds, files.store, &store_kind::name);
  return found == std::end(store_kinds) ? store_kinds[0] : *found;
}

std::string store_warning(const option_sections::files& files) {
  const auto bucket = parse_bucket_url(files.bucket_url);
  if (!bucket)
    return {};
  const auto& chosen = store_kind_of(files);
  for (const auto& x : store_kinds)
    if (bucket->host.ends_with(x.domain) && x.name != chosen.name)
      return "files.store is " + files.store
             + ", but the host of files.bucket-url needs " + std::string{x.name}
             + ". Uploads can fail, or a sender can replace a sent file";
  if (chosen.guard_header.empty())
    return "files.store is " + files.store
           + ", which cannot reject a second upload. For 10 minutes, a sender "
             "can replace a sent file with another one of the same size";
  return {};
}

} // namespace jindou::actors::http
