#include "apps/node/wiring/files/file_listing.hpp"

#include "actors/chat/files/api/bucket_deletion.hpp"
#include "apps/node/wiring/files/bucket_client.hpp"
#include "apps/node/wiring/files/file_remover.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/file_status.hpp"

#include <filesystem>
#include <set>
#include <system_error>

namespace jindou::app {

namespace {

/// A shell command has 5 seconds in all.
constexpr std::chrono::seconds listing_request_time{3};

result<file_page, std::string> list_on_disk(const std::filesystem::path& dir,
                                            const std::string& prefix,
                                            const std::string& after) {
  TRY(check_files_folder(dir));
  std::set<std::string> first;
  auto has_more = false;
  std::error_code why;
  std::filesystem::recursive_directory_iterator i{dir / prefix, why};
  if (why == std::errc::no_such_file_or_directory)
    return file_page{};
  for (; !why && i != decltype(i){}; i.increment(why)) {
    auto key = prefix + i->path().lexically_relative(dir / prefix).string();
    if (is_file_key(key) && key > after)
      first.insert(std::move(key));
    if (first.size() > listed_files_max) {
      first.erase(std::prev(first.end()));
      has_more = true;
    }
  }
  if (why)
    return "cannot read a folder in " + dir.string() + ": " + why.message();
  return file_page{{first.begin(), first.end()}, has_more};
}

} // namespace

result<file_page, std::string> list_files(const option_values& options,
                                          const std::string& prefix,
                                          const std::string& after,
                                          std::int64_t now_ms) {
  switch (file_store_of(options.files)) {
  case file_store::disk:
    return list_on_disk(files_folder_of(options), prefix, after);
  case file_store::bucket:
    return actors::http::list_in_bucket(
      options.files, {prefix, after}, now_ms,
      [](const auto& x) { return send_to_bucket(x, listing_request_time); });
  case file_store::none:
    break;
  }
  return std::string{"files.dir and files.bucket-url are empty"};
}

} // namespace jindou::app
