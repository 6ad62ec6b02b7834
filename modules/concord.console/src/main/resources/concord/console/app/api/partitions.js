// Sums up the holds of the groups of partitions: each owned partition, and each member that wants
// a share. All have their member's lease.
export const isOfGroup = hold => hold.kind === 'partition' || hold.kind === 'member';

/** A member has the name of its group, and a partition a name such as relay/7. */
function partOf(hold) {
  const [group, number] = hold.name.split('/');
  return hold.lease && hold.count ? {...hold, group, number} : [];
}

/** For each group, a share for each member, and one without a lease for what has no owner. */
export function sharesOf(holds) {
  const groups = Map.groupBy(holds.filter(isOfGroup).flatMap(partOf), part => part.group);
  return [...groups].flatMap(([group, parts]) => {
    const [{count}] = parts;
    const shares = [...Map.groupBy(parts, part => part.lease)].map(([lease, own]) => ({
      group,
      count,
      lease,
      key: own[0].key,
      holder: own[0].holder,
      numbers: own.flatMap(({number}) => (number ? Number(number) : [])).sort((a, b) => a - b),
      isOut: own.every(part => part.number),
    }));
    const owned = new Set(shares.flatMap(share => share.numbers));
    const numbers = Array.from({length: count}, (_, at) => at).filter(it => !owned.has(it));
    return numbers.length ? [...shares, {group, count, numbers}] : shares;
  });
}
