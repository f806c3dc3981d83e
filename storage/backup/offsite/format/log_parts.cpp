#include "storage/backup/offsite/format/log_parts.hpp"

#include "messages/basics/try.hpp"

namespace jindou::storage::offsite {

result<void> each_piece_of_log(
  archive& from, const object_refs& parts, std::uint64_t end,
  const std::function<result<void>(const opened_object&)>& each) {
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const auto& part = *parts[i]->as<log_part>();
    TRY(got, from.get(parts[i]->name));
    if (got.content.size() != part.to - part.from)
      return failure(fault::corrupt,
                     "the object " + parts[i]->name + " has a wrong size");
    got.content.resize(
      (i + 1 < parts.size() ? parts[i + 1]->as<log_part>()->from : end)
      - part.from);
    TRY(each(got));
  }
  return {};
}

} // namespace jindou::storage::offsite
